#include "cluster/hunt/engine_internal.h"
