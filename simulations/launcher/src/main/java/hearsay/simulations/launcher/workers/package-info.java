/// A campaign on several machines, as actors.
///
/// ```
/// hearsay sim           an agent             every agent        its child process
/// Coordinator <-pull--  Dispatcher --work--> SeedWorker ------> Simulator
///  (journal)  <-------  (reliable  <-------  (one per core)
///              results   delivery)  results
/// ```
///
/// The command is not a member of the agents' cluster, because only the agents' ports are open
/// between machines. One agent therefore dispatches for it. For its own cores, the command runs the
/// same dispatcher and workers.
@NullMarked
package hearsay.simulations.launcher.workers;

import org.jspecify.annotations.NullMarked;
