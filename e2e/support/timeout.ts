const scale = Number(process.env["ORRERY_TEST_TIMEOUT_SCALE"] ?? 1)

/** A wall-clock timeout in milliseconds. `ORRERY_TEST_TIMEOUT_SCALE` stretches all of them for a slow or busy machine. */
export const timeout = (seconds: number): number => seconds * 1000 * scale
