import { because } from "../../core/base/reason.ts"
import type { Saved } from "../../core/sim/recording.ts"
import { writeSaved } from "../../world/cluster/recording/write.ts"
import type { SecretFilter } from "../../world/secrets/filter.ts"
import { awaitSlices } from "../history/await-slices.ts"
import { encodeLink } from "../history/link.ts"
import { downloadErrors, failedDownloadIn } from "../protocol/downloads.ts"
import { withoutNotes } from "../protocol/lecture.ts"
import type { FilteredSecrets, MaskRequest, ShareRequest } from "../protocol/sharing.ts"
import type { Saving } from "./saving.ts"
import { filteredCopy, inspectRecording } from "./secrets.on-demand.ts"
import type { SessionState } from "./session-state.ts"

/** Ends the replays for a link that nobody waits for. */
class Superseded extends Error {}

/** Makes what goes to other people. The secret filter replays the recording, so it works while the world runs on. */
export class Sharing {
  readonly #state: SessionState
  readonly #saving: Saving
  #latest: ShareRequest | undefined
  /** The frames of an animation all use one filter. */
  #filter: { readonly key: string; readonly filter: Promise<SecretFilter> } | undefined

  constructor(state: SessionState, saving: Saving) {
    this.#state = state
    this.#saving = saving
  }

  async share(request: ShareRequest): Promise<void> {
    this.#latest = request
    const whole = await this.#saving.complete()
    const saved = request.withoutNotes ? withoutNotes(whole) : whole
    if (request.keepsSecrets) await this.#respond(request, saved)
    else this.#inBackground(request, () => this.#shareFiltered(request, saved))
  }

  mask(request: MaskRequest): void {
    this.#inBackground(request, async () => {
      const texts = (await this.#currentFilter()).mask(request.texts)
      this.#state.env.respond({ type: "masked", id: request.id, texts })
    })
  }

  close(): void {
    this.#latest = undefined
  }

  async #shareFiltered(request: ShareRequest, original: Saved): Promise<void> {
    const { saved, view, ...secrets } = await awaitSlices(
      filteredCopy(original, { view: request.view, live: this.#state.history.local.kernel }),
      async () => {
        await this.#state.soon()
        if (this.#latest !== request) throw new Superseded()
      },
    )
    await this.#respond({ ...request, view }, saved, secrets)
  }

  async #respond({ id, view, compared }: ShareRequest, saved: Saved, secrets?: FilteredSecrets): Promise<void> {
    const link = await encodeLink({ saved, view }, compared)
    this.#state.env.respond({
      type: "shared",
      id,
      ...(link.ok ? { link: link.value } : { refused: link.error }),
      file: writeSaved(saved),
      ...(secrets && { secrets }),
    })
  }

  #currentFilter(): Promise<SecretFilter> {
    const saved = this.#saving.unhashed
    const key = saved.branches.map(({ id, inputs }) => `${id}:${inputs.length}`).join()
    if (this.#filter?.key !== key) {
      const inspection = awaitSlices(inspectRecording(saved, this.#state.history.local.kernel), this.#state.soon)
      this.#filter = { key, filter: inspection.then(({ filter }) => filter) }
    }
    return this.#filter.filter
  }

  /** If the filter fails, nothing is shared, and the world goes on. */
  #inBackground(request: ShareRequest | MaskRequest, work: () => Promise<void>): void {
    work().catch((error: unknown) => {
      if (error instanceof Superseded) return
      this.#filter = undefined
      const problem = failedDownloadIn(String(error)) === "part" ? downloadErrors.part : String(error)
      this.#state.refuse({ why: because("problem", { problem }) }, request)
    })
  }
}
