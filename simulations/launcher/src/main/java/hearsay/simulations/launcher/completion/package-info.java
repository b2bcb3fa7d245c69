/// Shell completion for `hearsay`, generated from the command definitions.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.launcher.completion;
