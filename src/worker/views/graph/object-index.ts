import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { controllerOf, type ApiObject } from "../../../core/api/meta.ts"
import type { JsonObject } from "../../../core/base/json.ts"

export const pluralOf = (key: string): string => key.slice(0, key.indexOf("/"))

export const podKey = ({ metadata }: ApiObject): string => `pods/${metadata.namespace}/${metadata.name}`

/** Look-ups over the objects of one moment, by the page's keys. */
export class ObjectIndex {
  readonly all: ReadonlyMap<string, ApiObject>
  readonly pods: Pod[] = []
  readonly #keyOfUid = new Map<string | undefined, string>()
  readonly #owned = new Map<string | undefined, ApiObject[]>()

  constructor(objects: ReadonlyMap<string, JsonObject>) {
    this.all = objects as ReadonlyMap<string, ApiObject>
    for (const [key, object] of this.all) {
      this.#keyOfUid.set(object.metadata.uid, key)
      if (pluralOf(key) === "pods") this.pods.push(object as Pod)
      const owner = controllerOf(object)?.uid
      if (owner === undefined) continue
      const siblings = this.#owned.get(owner) ?? []
      siblings.push(object)
      this.#owned.set(owner, siblings)
    }
  }

  /** The key of an object's controller. The Node that owns a mirror Pod does not count. */
  ownerKey(object: ApiObject): string | undefined {
    const owner = controllerOf(object)
    return owner && owner.kind !== "Node" ? this.#keyOfUid.get(owner.uid) : undefined
  }

  owner(object: ApiObject): ApiObject | undefined {
    return this.all.get(this.ownerKey(object) ?? "")
  }

  ownedBy({ metadata }: ApiObject): readonly ApiObject[] {
    return this.#owned.get(metadata.uid) ?? []
  }

  /** An object's key followed by those of its owners. Owner references may form a cycle. */
  ancestry(key: string): readonly string[] {
    const keys = new Set([key])
    for (const each of keys) {
      const object = this.all.get(each)
      keys.add((object && this.ownerKey(object)) ?? each)
    }
    return [...keys]
  }

  podsIn(namespace: string): readonly Pod[] {
    return this.pods.filter(({ metadata }) => metadata.namespace === namespace)
  }
}
