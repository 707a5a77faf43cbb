import type { Kind } from "../../core/api/kind.ts"
import type { ApiObject } from "../../core/api/meta.ts"
import {
  definitionsPrefix,
  objectKey,
  serve,
  withDefined,
  type Resources,
} from "../../kubernetes/apiserver/resources.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import { servedAtKey, servedUnder } from "./observe.ts"
import { resources } from "./etcd-keys.ts"

/** The resources that the cluster's API currently serves, built-in and custom. For use outside the simulation. */
export const resourcesIn = (kernel: Kernel): Resources => withDefined(resources, servedUnder(kernel, definitionsPrefix))

export type ObjectFinder = (kind: Kind, namespace: string, name: string) => ApiObject | undefined

/** Finds objects as the cluster's API currently serves them. For use outside the simulation. */
export function objectFinder(kernel: Kernel): ObjectFinder {
  const served = resourcesIn(kernel)
  return ({ group, version, plural }, namespace, name) => {
    const resource = served.of({ apiGroup: group, apiVersion: version, resource: plural })
    if (!resource) return undefined
    const stored = servedAtKey(kernel, objectKey(resource, namespace, name))
    return stored && serve(resource, stored)
  }
}
