import type { ApiClient } from "../../kubernetes/client/api-client.ts"
import { failureText } from "../../kubernetes/client/failures.ts"
import { exitErrorKey, type ExitError } from "../../machine/containers/programs/startup.ts"
import { noSpaceError } from "../../kubernetes/etcd/errors.ts"
import type { MemberState } from "../../kubernetes/etcd/member.ts"
import type { Host } from "../../core/sim/host.ts"

/** Reads from a component's log why it exited, or why it cannot use the server that it depends on. */
export function errorOf({ actors, disk, spec }: Host, name: string): string | undefined {
  const actor = actors.find((each) => each?.name === name && each.condition !== "ended" && each.slot !== 0)
  if (actor?.program === "kube-apiserver") {
    const { feed, etcdError } = actor.state as {
      readonly feed: { readonly filled: boolean }
      readonly etcdError?: string
    }
    return feed.filled ? undefined : etcdError
  }
  if (actor?.program === "etcd") return (actor.state as Partial<MemberState>).store?.alarm ? noSpaceError : undefined
  if (actor) {
    const failure = (actor.state as { readonly client?: ApiClient }).client?.failure
    return failure && failureText(failure)
  }
  const noted = (key: string): string | undefined =>
    (disk.view.get(exitErrorKey(key)) as ExitError | undefined)?.message
  const manifest = spec.fileManaged?.find((each) => each.name === name)?.file
  return (manifest && noted(manifest)) ?? noted(name)
}
