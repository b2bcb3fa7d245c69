package example.shop;

import static net.bytebuddy.matcher.ElementMatchers.named;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.junit.HearsayRedis;
import hearsay.simulations.junit.Redis;
import hearsay.simulations.junit.Simulated;
import hearsay.tiers.ComputeOnly;
import java.lang.invoke.MethodHandles;
import java.util.function.IntSupplier;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.dynamic.DynamicType;
import net.bytebuddy.dynamic.loading.ClassLoadingStrategy;
import net.bytebuddy.implementation.FixedValue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Each seed generates its classes as if it were the first.
@EnabledForJreRange(minVersion = 25, maxVersion = 25)
@Simulated(seeds = 3)
@HearsayRedis
@ComputeOnly
class GeneratedClassesIT {

    @BeforeEach
    void needsNoApplication(Redis redis) {
        redis.acceptDoubt("no-application");
    }

    @Test
    void static_state_is_fresh_in_the_loader_of_the_test() throws Exception {
        assertThat(call(define("example.shop.Fresh"))).isEqualTo(11);
    }

    @Test
    void static_state_is_fresh_in_a_loader_of_its_own() throws Exception {
        var loaded =
                copy("example.shop.Wrapped")
                        .load(getClass().getClassLoader(), ClassLoadingStrategy.Default.WRAPPER);
        assertThat(call(loaded.getLoaded())).isEqualTo(11);
    }

    @Test
    void a_class_of_an_earlier_seed_is_not_found() throws Exception {
        String name = "example.shop.Late";
        var loader = getClass().getClassLoader();
        assertThatThrownBy(() -> Class.forName(name)).isInstanceOf(ClassNotFoundException.class);
        assertThatThrownBy(() -> Class.forName(name, false, loader))
                .isInstanceOf(ClassNotFoundException.class);
        assertThatThrownBy(() -> loader.loadClass(name)).isInstanceOf(ClassNotFoundException.class);
        assertThat(define(name)).isSameAs(Class.forName(name));
        assertThatThrownBy(() -> define(name)).isInstanceOf(LinkageError.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {11, 7})
    void another_test_may_give_the_name_to_other_code(int result) throws Exception {
        var generated =
                new ByteBuddy()
                        .subclass(IntSupplier.class)
                        .name("example.shop.Reused")
                        .method(named("getAsInt"))
                        .intercept(FixedValue.value(result))
                        .make();
        assertThat(call(MethodHandles.lookup().defineClass(generated.getBytes())))
                .isEqualTo(result);
    }

    private static DynamicType.Unloaded<?> copy(String name) {
        return new ByteBuddy().redefine(StaticCounter.class).name(name).make();
    }

    private static Class<?> define(String name) throws IllegalAccessException {
        return MethodHandles.lookup().defineClass(copy(name).getBytes());
    }

    private static int call(Class<?> type) throws ReflectiveOperationException {
        return ((IntSupplier) type.getConstructor().newInstance()).getAsInt();
    }
}
