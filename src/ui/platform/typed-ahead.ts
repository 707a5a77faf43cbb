/** Buffering stops after this long if no input field has taken the keystrokes. */
const timeoutMillis = 10_000

/** The characters that a terminal receives for these keys. */
const controlCharacters: Readonly<Record<string, string>> = { Enter: "\r", Backspace: "\x7f" }

/** Buffers keystrokes for a field that is still loading, so that they do not trigger page shortcuts. */
class TypedAhead {
  #text: string | undefined
  #end = 0

  /** Starts buffering. The field calls {@link take} once it is ready. */
  begin(alreadyTyped = ""): void {
    if (this.#text !== undefined) return
    this.#text = alreadyTyped
    addEventListener("keydown", this.#onKeyDown, true)
    addEventListener("pointerdown", this.#stop, true)
    this.#end = window.setTimeout(this.#stop, timeoutMillis)
  }

  take(): string {
    const text = this.#text ?? ""
    this.#stop()
    return text
  }

  readonly #onKeyDown = (event: KeyboardEvent): void => {
    if (event.ctrlKey || event.metaKey || event.altKey) return
    if (event.key === "Escape" || event.key === "Tab") return this.#stop()
    event.preventDefault()
    event.stopImmediatePropagation()
    this.#text += event.key.length === 1 ? event.key : (controlCharacters[event.key] ?? "")
  }

  readonly #stop = (): void => {
    this.#text = undefined
    clearTimeout(this.#end)
    removeEventListener("keydown", this.#onKeyDown, true)
    removeEventListener("pointerdown", this.#stop, true)
  }
}

export const typedAhead = new TypedAhead()
