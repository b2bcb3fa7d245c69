/// Parses and formats the fault language, and reads the sections of configuration files.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.faults.syntax;
