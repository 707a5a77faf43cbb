import { createStore } from "zustand/vanilla"

/** The branch of the open cluster that proves an attempt at an assignment. It cannot be deleted. */
export const gradedBranch = createStore<number | undefined>()(() => undefined)

export const protectBranch = (branch: number | undefined): void => gradedBranch.setState(branch, true)
