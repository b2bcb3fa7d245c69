/// Access to fields of third-party classes, without the APIs that newer JDKs warn about and will
/// reject.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.testkit.fields;
