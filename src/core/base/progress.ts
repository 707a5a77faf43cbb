// Lets a host tell a slow engine from a hung one. Nothing in the simulation can observe it.

const host: { listener: (() => void) | undefined } = { listener: undefined }

/** The listener is called for every event, so it must be cheap. */
export function setProgressListener(listener: (() => void) | undefined): void {
  host.listener = listener
}

/** Says that a bounded piece of work has ended. A loop that could be endless must not call this. */
export const noteProgress = (): void => host.listener?.()
