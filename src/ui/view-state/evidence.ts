import { useEffect } from "react"
import { createStore, useStore } from "zustand"

const evidence = createStore<{ readonly isHeld: boolean }>()(() => ({ isHeld: false }))

const setHeld = (isHeld: boolean): void => evidence.setState({ isHeld })

/** Asks the views whose content scrolls away to keep what a finished step has shown. */
export function useHoldEvidence(isHeld: boolean): void {
  useEffect(() => {
    setHeld(isHeld)
    return () => setHeld(false)
  }, [isHeld])
}

export const useIsEvidenceHeld = (): boolean => useStore(evidence, ({ isHeld }) => isHeld)
