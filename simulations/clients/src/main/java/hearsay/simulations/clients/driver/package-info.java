/// Drivers: their manifests, their installation, and the JSON lines that they speak.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.clients.driver;
