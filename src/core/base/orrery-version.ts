import packageFile from "../../../package.json" with { type: "json" }

/** The version of Orrery itself, as opposed to the simulated Kubernetes release. */
export const orreryVersion: string = packageFile.version
