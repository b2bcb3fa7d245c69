/// Groups of real servers: the launcher's processes behind the proxy.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.serve.real;
