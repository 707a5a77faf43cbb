import { answerExperimentRequest } from "./experiments.on-demand.ts"
import type { ExperimentRequest } from "../protocol/experiment.ts"
import type { WorkerEnvironment } from "./environment.ts"

/** The experiments that one page is running. */
export class Experiments {
  readonly #env: WorkerEnvironment
  readonly #requested = new Set<string>()

  constructor(env: WorkerEnvironment) {
    this.#env = env
  }

  async handle(request: ExperimentRequest): Promise<void> {
    const { id } = request
    if (request.type === "experiment/cancel") return void this.#requested.delete(id)
    this.#requested.add(id)
    try {
      await answerExperimentRequest(request, this.#env, () => this.#requested.has(id))
    } catch (error) {
      this.#env.respond({ type: "experiment/refused", id, problems: [String(error)], missingFiles: [] })
    } finally {
      this.#requested.delete(id)
    }
  }

  cancelAll(): void {
    this.#requested.clear()
  }
}
