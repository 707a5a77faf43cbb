import experiment from "../../../../lessons/50-probes/period.yaml?raw"
import type { Text } from "../../../messages/format.ts"
import { replaceDraft } from "./draft.ts"
import { exampleNames, type ExampleName } from "./example-names.ts"
import { loadExample } from "./load-example.ts"
import { openOperatorExample } from "./operator-example.ts"

export const exampleGroups = ["pods", "configuration", "networking", "scheduling", "advanced"] as const

/** The examples to start with are in no submenu. */
export type ExampleGroup = (typeof exampleGroups)[number] | "first"

const groupOf: Readonly<Record<ExampleName, ExampleGroup>> = {
  web: "first",
  shop: "first",
  cinema: "first",
  "init-container": "pods",
  sidecar: "pods",
  probes: "pods",
  "bad-image": "pods",
  "crash-loop": "pods",
  "config-map-env": "configuration",
  "config-map-volume": "configuration",
  secret: "configuration",
  volume: "configuration",
  namespace: "configuration",
  "shop-ingress": "networking",
  dependency: "networking",
  "ingress-nginx": "networking",
  ingress: "networking",
  autoscaling: "scheduling",
  "daemon-set": "scheduling",
  tolerations: "scheduling",
  "node-selector": "scheduling",
  "topology-spread": "scheduling",
}

interface Example {
  readonly id: string
  readonly group: ExampleGroup
  readonly title: string
  /** Puts it in the editor. */
  readonly load: () => Promise<unknown>
}

export const allExamples = (t: Text): readonly Example[] => [
  ...exampleNames.map((name) => ({
    id: `example-${name}`,
    group: groupOf[name],
    title: t(`example>${name}`),
    load: () => loadExample(name),
  })),
  {
    id: "operator-example",
    group: "advanced",
    title: t("editor>operatorExample"),
    load: async () => openOperatorExample(),
  },
  {
    id: "experiment-example",
    group: "advanced",
    title: t("editor>experimentExample"),
    load: async () => replaceDraft(experiment),
  },
]
