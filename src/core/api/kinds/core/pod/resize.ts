import { forbidden, invalid, type FieldError } from "../../../field-error.ts"
import type { ResourceList } from "../../../rules/resources.ts"
import { internalForm } from "../../internal-form.ts"
import { qosClassOf } from "./qos.ts"
import { isSidecar, type Container, type Pod } from "./types.ts"

type Resources = Container["resources"]

const lists = ["containers", "initContainers"] as const

/**
 * Discards every spec change except resources and resize policies. A changed container list is left for validation to
 * reject. Upstream: dropNonResizeUpdates.
 */
export function dropNonResizeUpdates(draft: Pod, old: Pod): void {
  if (lists.some((list) => draft.spec[list]?.length !== old.spec[list]?.length)) return
  const { containers, initContainers, resources } = draft.spec
  const resized = (own: readonly Container[] = [], before: readonly Container[] = []): Container[] => {
    if (own.some(({ name }, i) => name !== before[i]?.name)) return [...own]
    return own.map(({ resources: size, resizePolicy }, i) => {
      const { resources: _size, resizePolicy: _policy, ...rest } = before[i] as Container
      return { ...rest, ...(size ? { resources: size } : {}), ...(resizePolicy ? { resizePolicy } : {}) }
    })
  }
  const { resources: _, ...spec } = old.spec
  draft.spec = {
    ...spec,
    containers: resized(containers, old.spec.containers),
    ...(initContainers ? { initContainers: resized(initContainers, old.spec.initContainers) } : {}),
    ...(resources ? { resources } : {}),
  }
}

/** Validates an update through the resize subresource. Upstream: ValidatePodResize. */
export function resizeErrors({ spec, status }: Pod, old: Pod): FieldError[] {
  const supported = old.status.containerStatuses?.find(({ state }) => state?.running)
  return [
    ...((old.status.qosClass || qosClassOf(old.spec)) === qosClassOf(spec)
      ? []
      : [invalid("spec", status.qosClass ?? "", "Pod QOS Class may not change as a result of resizing")]),
    ...(supported && !supported.resources ? [forbidden("spec", "Pod running on node without support for resize")] : []),
    ...podLevelErrors(spec.resources, old.spec.resources),
    ...containersErrors({ spec } as Pod, old),
  ]
}

const isRemoved = (now: ResourceList = {}, before: ResourceList = {}): boolean =>
  Object.keys(before).some((name) => now[name] === undefined)

function podLevelErrors(now: Resources, before: Resources): FieldError[] {
  if (before && !now) return [forbidden("spec.resources", "pod-level resources cannot be removed")]
  if (!now) return []
  return [
    ...(isRemoved(now.requests, before?.requests)
      ? [forbidden("spec.resources.requests", "pod-level resource requests cannot be removed")]
      : []),
    ...(isRemoved(now.limits, before?.limits)
      ? [forbidden("spec.resources.limits", "pod-level resource limits cannot be removed")]
      : []),
    ...(formOf({ name: "", resources: withSizesOf(now, before) }) === formOf({ name: "", resources: before ?? {} })
      ? []
      : [forbidden("spec", "only cpu and memory resources are mutable at pod-level")]),
  ]
}

function containersErrors({ spec }: Pod, old: Pod): FieldError[] {
  const moved = lists.flatMap((list) => {
    const [own, before] = [spec[list] ?? [], old.spec[list] ?? []]
    if (own.length !== before.length)
      return [forbidden(`spec.${list}`, `${list} may not be added or removed on resize`)]
    return own.flatMap(({ name }, i) =>
      name === before[i]?.name
        ? []
        : [forbidden(`spec.${list}[${i}].name`, `${list} may not be renamed or reordered on resize`)],
    )
  })
  if (moved.length) return moved
  const pairs = (list: (typeof lists)[number]): (readonly [Container, Container, string])[] =>
    (spec[list] ?? []).map((container, i) => [container, old.spec[list]?.[i] as Container, `spec.${list}[${i}]`])
  return [
    ...[...pairs("initContainers"), ...pairs("containers")].flatMap(([{ resources }, { resources: before }, at]) => [
      ...(isRemoved(resources?.requests, before?.requests)
        ? [forbidden(`${at}.resources.requests`, "resource requests cannot be removed")]
        : []),
      ...(isRemoved(resources?.limits, before?.limits)
        ? [forbidden(`${at}.resources.limits`, "resource limits cannot be removed")]
        : []),
    ]),
    ...pairs("containers").flatMap(([container, before]) =>
      isResizedAlone(container, before) ? [] : [forbidden("spec", "only cpu and memory resources are mutable")],
    ),
    ...pairs("initContainers").flatMap(([container, before, at]) => [
      ...(isResizedAlone(container, before)
        ? []
        : [forbidden(at, "only cpu and memory resources for init or sidecar containers are mutable")]),
      ...(isSidecar(container) || formOf(container) === formOf(before) ? [] : restartErrors(container, at)),
    ]),
  ]
}

/**
 * Rejects the resize of a regular init container whose resize policy is RestartContainer. It runs only once, so it
 * cannot be restarted.
 */
const restartErrors = ({ resizePolicy = [] }: Container, at: string): FieldError[] =>
  resizePolicy.flatMap(({ restartPolicy }) =>
    restartPolicy === "RestartContainer"
      ? [forbidden(at, "non-sidecar init containers with a resize policy of RestartContainer cannot be resized")]
      : [],
  )

const isResizedAlone = (container: Container, before: Container): boolean =>
  formOf({ ...container, resources: withSizesOf(container.resources, before.resources) }) === formOf(before)

/** A comparable form of a container, in which empty and absent collections are equal. */
const formOf = (container: Container): string =>
  JSON.stringify(internalForm("Container", container)).replaceAll(/\{\}|\[\]/g, "null")

/** The resources of `now`, with the CPU and memory of `before`. */
function withSizesOf(now: Resources, before: Resources): NonNullable<Resources> {
  const merged = (list: "requests" | "limits"): ResourceList => {
    const { cpu: _, memory: __, ...rest } = now?.[list] ?? {}
    const sizes = Object.entries(before?.[list] ?? {}).filter(([name]) => name === "cpu" || name === "memory")
    return { ...rest, ...Object.fromEntries(sizes) }
  }
  return { limits: merged("limits"), requests: merged("requests") } as NonNullable<Resources>
}
