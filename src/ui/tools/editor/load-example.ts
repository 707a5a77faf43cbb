import { applyDraft } from "./apply-draft.ts"
import { replaceDraft } from "./draft.ts"
import type { ExampleName } from "./example-names.ts"

/** Loads an example into the editor. The previous text can be restored. */
export async function loadExample(name: ExampleName): Promise<void> {
  const { examples } = await import("./examples.ts")
  replaceDraft(examples[name])
}

/** Loads and applies the example with three web servers, as a newcomer's first step. */
export async function applyFirstExample(): Promise<void> {
  await loadExample("web")
  await applyDraft()
}
