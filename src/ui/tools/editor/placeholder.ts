import sample from "../../../../lessons/examples/web.yaml?raw"

/** Whether a scratch text holds nothing that the user wrote. */
export const isPlaceholder = (scratch: string): boolean => scratch.trim() === "" || scratch === sample
