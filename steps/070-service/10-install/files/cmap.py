"""Written by bascule (service/install). Reads Corosync's keys and statistics, without starting a process."""
import ctypes

CS_OK, CS_ERR_NOT_EXIST = 1, 12
MAP_KEYS, MAP_STATISTICS = 0, 1


class Cmap:
    """Its methods raise ConnectionError if Corosync does not answer."""

    def __init__(self) -> None:
        self.library = ctypes.CDLL("libcmap.so.4")
        self.handles: dict[int, ctypes.c_uint64] = {}

    def get(self, key: str, value: "ctypes.c_uint64 | ctypes.Array[ctypes.c_char]") -> None:
        """Leaves the value as it is if the key does not exist. All statistics do."""
        which = MAP_STATISTICS if key.startswith("stats.") else MAP_KEYS
        if which not in self.handles:
            handle = ctypes.c_uint64()
            code = self.library.cmap_initialize_map(ctypes.byref(handle), which)
            if code != CS_OK:
                raise ConnectionError(f"Corosync does not answer (error {code})")
            self.handles[which] = handle
        size = ctypes.c_size_t(ctypes.sizeof(value))
        code = self.library.cmap_get(self.handles[which], key.encode(), ctypes.byref(value), ctypes.byref(size), None)
        if code != CS_OK and (code, which) != (CS_ERR_NOT_EXIST, MAP_KEYS):
            raise ConnectionError(f"Corosync does not report {key} (error {code})")

    def number(self, key: str) -> int:
        """Of any width, on a little-endian machine."""
        value = ctypes.c_uint64()
        self.get(key, value)
        return value.value

    def text(self, key: str) -> str:
        value = ctypes.create_string_buffer(256)
        self.get(key, value)
        return value.value.decode()

    def close(self) -> None:
        while self.handles:
            self.library.cmap_finalize(self.handles.popitem()[1])
