/// Loads application classes, rewritten to use simulated monitors and clocks and to reset their
/// static fields.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.virtual.jvm.rewrite;
