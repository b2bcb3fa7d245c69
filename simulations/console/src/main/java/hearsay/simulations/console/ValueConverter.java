package hearsay.simulations.console;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// The base of the converters for times, sizes and seeds. Every option that takes such a value
/// names one of them, so that all commands accept the same forms.
public abstract class ValueConverter<T> implements ITypeConverter<T> {

    @Override
    public final T convert(String text) {
        try {
            return parse(text.strip());
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }

    /// @throws IllegalArgumentException with a message for the user, who sees it after the option's
    ///   name
    protected abstract T parse(String text);
}
