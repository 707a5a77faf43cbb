/** The families of causes. Each is a folder of the catalogue, and a topic that a learner can choose. */
export const families = [
  "start",
  "configuration",
  "resources",
  "scheduling",
  "routing",
  "network",
  "storage",
  "access",
  "lifecycle",
  "nodes",
] as const
export type Family = (typeof families)[number]
