package example.runtime;

import hearsay.simulations.virtual.jvm.Sandbox;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Spring subclasses a configuration at run time, and the subclass outlives the simulation.
@Configuration
public class SpringContext {

    @Bean
    AtomicInteger counter() {
        return new AtomicInteger();
    }

    public static Object configurationIsProxied(Sandbox sandbox) {
        try (var context = new AnnotationConfigApplicationContext(SpringContext.class)) {
            var counter = context.getBean(AtomicInteger.class);
            boolean isSame = context.getBean(SpringContext.class).counter() == counter;
            return "same bean %s, value %s".formatted(isSame, counter.incrementAndGet());
        }
    }
}
