package hearsay.simulations.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.launcher.machines.Machine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The password of a multi-machine cluster")
class DefaultUserPasswordTest {

    private static final List<Machine> WITH_REMOTE_MACHINE =
            List.of(new Machine("a", "127.0.0.1"), new Machine("b", "10.0.0.2"));

    @Test
    void generates_password_when_a_machine_is_remote() {
        List<List<String>> directives = new ArrayList<>();
        String password = DefaultUserPassword.addTo(directives, WITH_REMOTE_MACHINE).orElseThrow();
        assertThat(password).hasSize(32);
        assertThat(directives)
                .containsExactly(List.of("requirepass", password), List.of("masterauth", password));
        assertThat(DefaultUserPassword.addTo(new ArrayList<>(), WITH_REMOTE_MACHINE))
                .isNotEqualTo(Optional.of(password));
    }

    /// Protected mode requires a password for the default user, regardless of other users.
    @Test
    void keeps_masterauth_of_launcher_user() {
        List<List<String>> directives =
                new ArrayList<>(List.of(List.of("user", "app", "on", "nopass", "+@all")));
        LauncherUser.addTo(directives);
        String launcherPassword = ClusterLaunch.lastValue(directives, "masterauth");
        assertThat(DefaultUserPassword.addTo(directives, WITH_REMOTE_MACHINE)).isPresent();
        assertThat(ClusterLaunch.lastValue(directives, "masterauth")).isEqualTo(launcherPassword);
    }

    @Test
    void generates_no_password_when_configured_or_unneeded() {
        assertThat(DefaultUserPassword.addTo(new ArrayList<>(), WITH_REMOTE_MACHINE.subList(0, 1)))
                .isEmpty();
        for (List<String> directive :
                List.of(
                        List.of("requirepass", "word"),
                        List.of("protected-mode", "no"),
                        List.of("aclfile", "users.acl"),
                        List.of("user", "default", "on", ">word", "+@all")))
            assertThat(
                            DefaultUserPassword.addTo(
                                    new ArrayList<>(List.of(directive)), WITH_REMOTE_MACHINE))
                    .as("%s", directive)
                    .isEmpty();
    }
}
