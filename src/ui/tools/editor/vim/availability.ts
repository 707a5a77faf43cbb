/** A touch screen's keyboard has no Escape key. The build for sandboxed frames, which has no Monaco, replaces this. */
export const isVimAvailable = (): boolean => !matchMedia("(pointer: coarse)").matches
