// Reads past the end of an allocation, for AddressSanitizer to report.
#include <stdlib.h>

int main(void) {
    char *volatile bytes = calloc(1, 1);
    return bytes[1];
}
