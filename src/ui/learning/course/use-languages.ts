import { useStore } from "zustand"
import { undetermined } from "../../../core/base/language.ts"
import { languagesOf } from "../../../teaching/lessons/translation/catalog.ts"
import { interfaceLanguages } from "./language.ts"
import { lessonsIn, library } from "./library.ts"

/** The languages that the reader can choose from. Empty if nothing is translated. */
export function useLanguages(): readonly string[] {
  const translated = lessonsIn(useStore(library)).filter(({ translations }) => translations)
  const offered = [...languagesOf(translated), ...interfaceLanguages()]
  const needsEnglish = interfaceLanguages().length > 0 && !offered.includes(undetermined)
  return [...new Set(needsEnglish ? [...offered, "en"] : offered)]
}
