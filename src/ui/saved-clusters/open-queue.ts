// Opening a cluster waits for storage and for a lock. Without a queue, an earlier request could finish last and
// replace the cluster that the user asked for afterwards, as with Back and then Forward in quick succession.

interface OpenRequest {
  readonly id: string
  readonly done: Promise<unknown>
}

let last: OpenRequest | undefined

/** The ID of the cluster that was requested last, until its request has been handled. */
export const queuedClusterId = (): string | undefined => last?.id

/** Calls `open` once all earlier requests have been handled. */
export async function queueOpen<Result>(id: string, open: () => Promise<Result>): Promise<Result> {
  const request = { id, done: last ? last.done.then(open, open) : open() }
  last = request
  try {
    return await request.done
  } finally {
    if (last === request) last = undefined
  }
}
