// Everything that the forms derive from the draft's text.
import { useEffect, useMemo, useState } from "react"
import type { JsonObject } from "../../../core/base/json.ts"
import type { DraftFiles, DraftInspected, DraftProblem } from "../../../worker/protocol/builder.ts"
import type { FaultFacts } from "../../../worker/protocol/lesson.ts"
import { inspectDraft, listFaults } from "../../cluster/engine/connection.ts"
import type { FaultTargets } from "../../learning/scenario/fault-fields.tsx"
import { useDraftStore } from "./draft-store.ts"
import { inventoryOf, manifestTexts, qualified, type Inventory } from "./inventory.ts"
import { itemsOf, objectOf } from "./spec.ts"
import { readYaml } from "./yaml-edit.ts"

export interface Model {
  readonly draft: DraftFiles
  /** While a file is not valid YAML, `spec` and `solution` keep what it held before. */
  readonly unreadable: "scenario" | "solution" | undefined
  readonly spec: JsonObject
  readonly isExperiment: boolean
  readonly solution: readonly JsonObject[]
  readonly inventory: Inventory
  readonly targets: FaultTargets
  readonly faults: readonly FaultFacts[]
  readonly problems: readonly DraftProblem[]
  /** Whether the engine has yet to validate the latest text. */
  readonly isPending: boolean
  readonly valid: DraftInspected["valid"]
}

function useLastReadable(text: string): readonly [value: JsonObject, isReadable: boolean] {
  const value = useMemo(() => readYaml(text), [text])
  const [last, setLast] = useState(value ?? {})
  if (value && value !== last) setLast(value)
  return [value ?? last, value !== undefined]
}

const typingPauseMillis = 150

function useInspected(draft: DraftFiles): (DraftInspected & { readonly draft: DraftFiles }) | undefined {
  const [inspected, setInspected] = useState<DraftInspected & { readonly draft: DraftFiles }>()
  useEffect(() => {
    let isCurrent = true
    const inspect = async (): Promise<void> => {
      const answer = await inspectDraft(draft)
      if (isCurrent && answer) setInspected({ ...answer, draft })
    }
    const timer = setTimeout(() => void inspect(), typingPauseMillis)
    return () => {
      isCurrent = false
      clearTimeout(timer)
    }
  }, [draft])
  return inspected
}

function useFaults(): readonly FaultFacts[] {
  const [faults, setFaults] = useState<readonly FaultFacts[]>([])
  useEffect(() => void listFaults().then((listed) => setFaults(listed?.faults ?? [])), [])
  return faults
}

const coreDns = { label: "CoreDNS", namespace: "kube-system", selector: "k8s-app=kube-dns" }

export function useModel(): Model {
  const draft = useDraftStore((state) => state.draft)
  const [file, isScenarioReadable] = useLastReadable(draft.scenario)
  const [solution, isSolutionReadable] = useLastReadable(draft.solution)
  const spec = objectOf(file["spec"])
  const manifests = JSON.stringify(manifestTexts(spec, draft.manifests))
  const inventory = useMemo(() => inventoryOf(JSON.parse(manifests) as readonly string[]), [manifests])
  const inspected = useInspected(draft)
  const containers = inventory.workloads.flatMap((workload) => workload.containers)
  return {
    draft,
    unreadable: isScenarioReadable ? (isSolutionReadable ? undefined : "solution") : "scenario",
    spec,
    isExperiment: "experiment" in spec,
    solution: itemsOf(solution, "timeline"),
    inventory,
    targets: {
      machines: inspected?.machines ?? [],
      pods: [
        ...inventory.workloads.map((each) => ({
          label: qualified(each),
          namespace: each.namespace,
          selector: each.selector,
        })),
        coreDns,
      ],
      images: containers.map(({ image }) => image),
      containers: containers.map(({ name }) => name),
    },
    faults: useFaults(),
    problems: inspected?.problems ?? [],
    isPending: inspected?.draft !== draft,
    valid: inspected?.valid,
  }
}

export interface ModelProps {
  readonly model: Model
}

/** Why the draft cannot run yet, as a key of the builder's messages. */
export const obstacleOf = ({ spec, isExperiment }: Model): "yaml>needsGoal" | "yaml>invalid" =>
  !isExperiment && ["goals", "tasks", "stopWhen"].every((field) => itemsOf(spec, field).length === 0) && "title" in spec
    ? "yaml>needsGoal"
    : "yaml>invalid"
