import { standInsOf } from "../../../core/api/images/assumptions.ts"
import { arrowId } from "../../protocol/map.ts"
import type { Workload } from "../calls/workloads.ts"
import { clientOf, type FoundCall } from "./manifest-calls.ts"
import type { System } from "./system.ts"

const configurationOf = ({ template }: Workload): string =>
  JSON.stringify(template.spec.containers.map(({ image, command, args, env }) => [image, command, args, env]))

/** A stand-in calls only what its manifest names. */
const hasProgram = ({ standIn }: Workload): boolean =>
  !standIn || standIn.spec.containers.some(({ name }) => !standInsOf(standIn).some((each) => each.container === name))

/**
 * The connections that simulated programs have made to addresses that are not in their manifests. Each stays on the map
 * until its caller changes, so that it does not vanish when it fails or pauses.
 */
export class SeenCalls {
  readonly #known = new Map<string, { readonly from: string; readonly to: string; readonly configuration: string }>()

  /** `from` is a Pod or its workload, and `to` may also be a Service. */
  note({ workloads, cardOf }: System, from: string, to: string): void {
    const id = arrowId(cardOf(from), cardOf(to))
    const caller = this.#known.has(id) ? undefined : workloads.find(({ key }) => key === cardOf(from))
    if (!caller || !hasProgram(caller) || caller.key === cardOf(to)) return
    const end = to.startsWith("services/") ? to : cardOf(to)
    this.#known.set(id, { from: caller.key, to: end, configuration: configurationOf(caller) })
  }

  /** Those that `stated` does not have. */
  besides(stated: readonly FoundCall[], { workloads, drawn, cardOf }: System): readonly FoundCall[] {
    const statedIds = new Set(stated.map(({ from, to = "" }) => arrowId(from, cardOf(to))))
    return [...this.#known].flatMap(([id, { from, to, configuration }]): FoundCall | [] => {
      const caller = workloads.find(({ key }) => key === from)
      const client = caller && clientOf(caller)
      // Without a client, a call that was blocked would be drawn like one that works.
      const hasEnded = caller?.object.kind === "Pod" && !client
      if (caller && !hasEnded && drawn.has(to) && configurationOf(caller) === configuration)
        return statedIds.has(id) ? [] : { id, from, to, kind: "seen", client }
      this.#known.delete(id)
      return []
    })
  }
}
