/// Text from and for users: reads the files that they provide, and formats durations and sizes.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.faults.text;
