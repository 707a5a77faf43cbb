import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import type { WhatIfBranch, WhatIfSetup } from "../../../../worker/protocol/what-if.ts"
import { compareWith } from "../../../cluster/engine/compared-branch.ts"
import { addReplay } from "../../../cluster/engine/replays.ts"
import { replaceMatchingText } from "../../../tools/editor/draft.ts"
import { setSideBySide, showView } from "../../../view-state/diagram-view.ts"
import { closePane } from "../../../view-state/settings.ts"

/** The user's edits, by the original text. They outlast the dialog, which must be closed to delete a branch. */
const edits = createStore<{ readonly texts: ReadonlyMap<string, string> }>()(() => ({ texts: new Map() }))

export const editSetup = ({ text }: WhatIfSetup, edited: string): void =>
  edits.setState(({ texts }) => ({ texts: new Map(texts).set(text, edited) }))

export const useEditedText = (setup: WhatIfSetup | undefined): string =>
  useStore(edits, ({ texts }) => (setup ? (texts.get(setup.text) ?? setup.text) : ""))

/** Shows a new branch, on which `setup` has this text, over the run that it repeats. */
export function showReplay(replay: WhatIfBranch, setup: WhatIfSetup, text: string): void {
  addReplay(replay)
  if (setup.type === "manifest") replaceMatchingText(setup.text, text)
  edits.setState({ texts: new Map() })
  compareWith(replay.parent)
  setSideBySide(true)
  showView("history")
  closePane("dock")
}
