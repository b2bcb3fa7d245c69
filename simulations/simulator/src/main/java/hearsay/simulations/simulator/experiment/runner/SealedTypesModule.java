package hearsay.simulations.simulator.experiment.runner;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Lets Jackson read a field whose type is a sealed interface, without annotations. A value is
/// tagged with the simple name of its record, and only the permitted records can be named.
public final class SealedTypesModule extends SimpleModule {

    @Override
    public void setupModule(SetupContext context) {
        // A record's properties are its components, never methods such as isListening().
        context.<ObjectMapper>getOwner().setVisibility(PropertyAccessor.IS_GETTER, Visibility.NONE);
        context.insertAnnotationIntrospector(new Introspector());
    }

    private static final class Introspector extends JacksonAnnotationIntrospector {

        @Override
        public JsonTypeInfo.@Nullable Value findPolymorphicTypeInfo(
                MapperConfig<?> config, Annotated type) {
            if (!type.getRawType().isSealed() || !type.getRawType().isInterface()) return null;
            return JsonTypeInfo.Value.construct(
                    JsonTypeInfo.Id.SIMPLE_NAME,
                    JsonTypeInfo.As.PROPERTY,
                    "type",
                    null,
                    false,
                    true,
                    true);
        }

        @Override
        public @Nullable List<NamedType> findSubtypes(Annotated type) {
            Class<?>[] permitted = type.getRawType().getPermittedSubclasses();
            return permitted == null ? null : Stream.of(permitted).map(NamedType::new).toList();
        }
    }
}
