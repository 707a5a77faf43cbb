/** The query parameters of the links of `orrery class`. The secret of `board` and of `rejoin` is in the fragment. */
export const linkParameters = { join: "class", board: "board", rejoin: "rejoin" } as const
