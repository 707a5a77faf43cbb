/** A part of the engine could not be downloaded. Simulated code must pass this on, or a replay would turn out differently. */
export class DownloadError extends Error {}
