import type { ResourceType } from "../../core/api/resource-type.ts"

const paths: Readonly<Record<string, readonly string[]>> = {
  Pod: ["spec"],
  CronJob: ["spec", "jobTemplate", "spec", "template", "spec"],
  ...Object.fromEntries(
    ["ReplicationController", "Deployment", "DaemonSet", "ReplicaSet", "StatefulSet", "Job"].map((kind) => [
      kind,
      ["spec", "template", "spec"],
    ]),
  ),
}

/** The path of the Pod spec in objects of a kind; undefined if they have none. */
export const podSpecPath = ({ kind, group }: ResourceType): readonly string[] | undefined =>
  ["", "apps", "batch"].includes(group) ? paths[kind] : undefined
