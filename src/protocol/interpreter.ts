/** The error with which the engine stops if it cannot load the interpreter. Unlike other failures, it may not recur. */
export const interpreterUnavailable = "The JavaScript interpreter for operators could not be downloaded."
