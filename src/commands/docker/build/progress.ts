// The output of a build: BuildKit's plain progress for Docker, and Buildah's for Podman.
import { print, printError } from "../../../machine/command-kit/effects.ts"
import type { NetworkRun } from "../../../machine/terminal/network/effects.ts"
import { Failure } from "../cli.ts"
import { hexOf, shortId } from "../names.ts"
import { onLaptop } from "../operations.ts"
import type { BuildError, Dockerfile, Instruction, Stage } from "./dockerfile.ts"

export interface Progress {
  /** Starts work that is no instruction, such as loading the context. */
  internal(title: string, detail?: string): NetworkRun<void>
  begin(dockerfile: Dockerfile, stage: Stage, instruction: Instruction): NetworkRun<void>
  output(text: string): NetworkRun<void>
  /** `cacheKey` is set if the step's result was in the cache. */
  end(cacheKey?: string): NetworkRun<void>
  built(id: string, tags: readonly string[], warnings: readonly string[]): NetworkRun<void>
  failure(error: BuildError): NetworkRun<Failure>
}

type Write = (text: string) => NetworkRun<void>

/** BuildKit shows only the instructions that it has to execute. */
const isStep = ({ keyword }: Instruction): boolean => ["FROM", "RUN", "COPY", "ADD", "WORKDIR"].includes(keyword)

export class BuildKitProgress implements Progress {
  readonly #write: Write
  readonly #file: { readonly name: string; readonly text: string }
  #number = 0
  /** When the current step began. Undefined between steps. */
  #since: number | undefined
  #partialLine = ""

  constructor(file: { readonly name: string; readonly text: string }, write: Write = printError) {
    this.#file = file
    this.#write = write
  }

  *internal(title: string, detail?: string): NetworkRun<void> {
    yield* this.#start(`[internal] ${title}`)
    if (detail) yield* this.#write(`#${this.#number} ${detail}\n`)
  }

  *begin({ stages }: Dockerfile, stage: Stage, instruction: Instruction): NetworkRun<void> {
    if (!isStep(instruction)) return
    const steps = [stage.from, ...stage.instructions].filter(isStep)
    const name = stage.name || (stages.length > 1 ? `stage-${stage.index}` : "")
    yield* this.#start(`[${name && `${name} `}${steps.indexOf(instruction) + 1}/${steps.length}] ${instruction.text}`)
  }

  *#start(title: string): NetworkRun<void> {
    this.#since = (yield* onLaptop("clock")).now
    yield* this.#write(`#${++this.#number} ${title}\n`)
  }

  *#seconds(): NetworkRun<number> {
    return ((yield* onLaptop("clock")).now - (this.#since ?? 0)) / 1_000_000
  }

  *output(text: string): NetworkRun<void> {
    const lines = (this.#partialLine + text).split("\n")
    this.#partialLine = lines.pop() ?? ""
    const prefix = `#${this.#number} ${(yield* this.#seconds()).toFixed(3)}`
    yield* this.#write(lines.map((line) => `${prefix} ${line}\n`).join(""))
  }

  *#finish(status: string): NetworkRun<void> {
    if (this.#since === undefined) return
    if (this.#partialLine !== "") yield* this.output("\n")
    this.#since = undefined
    yield* this.#write(`#${this.#number} ${status}\n`)
  }

  *end(cacheKey?: string): NetworkRun<void> {
    yield* this.#finish(cacheKey === undefined ? `DONE ${(yield* this.#seconds()).toFixed(1)}s\n` : "CACHED\n")
  }

  *built(id: string, tags: readonly string[], warnings: readonly string[]): NetworkRun<void> {
    yield* this.#start("exporting to image")
    const lines = [`writing image ${id}`, ...tags.map((tag) => `naming to ${tag}`)]
    yield* this.#write(lines.map((line) => `#${this.#number} ${line} done\n`).join(""))
    yield* this.#finish("DONE 0.0s")
    if (warnings.length === 0) return
    const count = `${warnings.length} warning${warnings.length === 1 ? "" : "s"} found:`
    yield* this.#write(`\n ${count}\n${warnings.map((each) => ` - ${each}\n`).join("")}`)
  }

  *failure({ message, lines }: BuildError): NetworkRun<Failure> {
    yield* this.#finish(`ERROR: ${message}`)
    return new Failure(`${lines ? this.#excerpt(lines) : ""}ERROR: failed to build: failed to solve: ${message}`)
  }

  #excerpt([first, last]: readonly [number, number]): string {
    const rule = "-".repeat(20)
    const shown = this.#file.text.split("\n").flatMap((line, index) => {
      const number = index + 1
      const mark = number >= first && number <= last ? ">>>" : "   "
      return number >= first - 2 && number <= last + 2 ? `${String(number).padStart(4)} | ${mark} ${line}\n` : []
    })
    return `${this.#file.name}:${first}\n${rule}\n${shown.join("")}${rule}\n`
  }
}

export class BuildahProgress implements Progress {
  readonly #write: Write
  #step = ""

  constructor(write: Write = print) {
    this.#write = write
  }

  internal(): NetworkRun<void> {
    return this.#write("")
  }

  begin({ stages }: Dockerfile, stage: Stage, instruction: Instruction): NetworkRun<void> {
    const steps = [stage.from, ...stage.instructions]
    const prefix = stages.length > 1 ? `[${stage.index + 1}/${stages.length}] ` : ""
    this.#step = instruction.text
    return this.#write(`${prefix}STEP ${steps.indexOf(instruction) + 1}/${steps.length}: ${instruction.text}\n`)
  }

  output(text: string): NetworkRun<void> {
    return this.#write(text)
  }

  end(cacheKey?: string): NetworkRun<void> {
    const isReused = cacheKey !== undefined && !/^FROM/i.test(this.#step)
    return this.#write(isReused ? `--> Using cache ${hexOf(cacheKey)}\n` : "")
  }

  built(id: string, tags: readonly string[], warnings: readonly string[]): NetworkRun<void> {
    const lines = [
      ...warnings.filter((each) => each.startsWith("Orrery")),
      `COMMIT ${tags[0] ?? ""}`.trimEnd(),
      `--> ${shortId(id)}`,
      ...tags.map((tag) => `Successfully tagged ${tag}`),
      hexOf(id),
    ]
    return this.#write(`${lines.join("\n")}\n`)
  }

  *failure({ message, code }: BuildError): NetworkRun<Failure> {
    yield* this.#write("")
    const why = code === undefined ? message : `while running runtime: exit status ${code}`
    return new Failure(this.#step === "" ? why : `building at STEP "${this.#step}": ${why}`)
  }
}
