// A Node's taints are one field, which its last writer owns. The keys of Kubernetes' own taints tell who set each.
import { equalJson, type JsonObject } from "../../core/base/json.ts"
import { listAt, textAt } from "../../core/base/json-path.ts"
import type { Writer } from "./contract.ts"
import type { FieldDifference } from "./fields.ts"
import type { ObjectDifference } from "./objects.ts"

export const taintsPath = "spec.taints"

const controllers = [
  ["kube-controller-manager", /^node\.kubernetes\.io\/(?!out-of-service)/],
  ["cloud-controller-manager", /^node\.cloudprovider\.kubernetes\.io\//],
] as const

export const isTaintController = (writer: Writer | undefined): boolean =>
  controllers.some(([manager]) => manager === writer?.manager)

const controllerOf = (taint: JsonObject): string | undefined =>
  controllers.find(([, keys]) => keys.test(textAt(taint, "key")))?.[0]

/** The taints that differ, by writer. `owner` is the last writer of the whole list. */
export function taintChanges(
  difference: ObjectDifference,
  owner: Writer | undefined,
): readonly { readonly field: FieldDifference; readonly writer: Writer | undefined }[] {
  return [undefined, ...controllers.map(([manager]) => manager)].flatMap((manager) => {
    const [before, after] = [difference.before, difference.after]
      .map((node) => listAt(node, "spec", "taints").filter((taint) => controllerOf(taint) === manager))
      .map((taints) => (taints.length > 0 ? taints : undefined))
    const isByOwner = manager === undefined ? !isTaintController(owner) : manager === owner?.manager
    const writer = isByOwner ? owner : manager && { manager }
    return equalJson(before, after) ? [] : [{ field: { path: taintsPath, before, after }, writer }]
  })
}
