seed: 1
//note: sorted first when it is written
