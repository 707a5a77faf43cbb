export { filteredCopy } from "../../world/secrets/filtered-copy.ts"
export { inspectRecording } from "../../world/secrets/inspect-recording.ts"
export { sourcesIn } from "../../world/secrets/private-values.ts"
