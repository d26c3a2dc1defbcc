-- Has an old engine in Lua judge each claim beside Cairn, which says where the answers differ:
--
--   cairn-replay BACKUP ARCHIVE... --against 'lua5.1 against.lua old.luac judge'
--
-- old.luac, or its source, makes a global function judge(t_us, player, seq, x, y, time_ms, hunt, code), which returns
-- outcome, treasure and points. Run this with the interpreter that the old engine had (lua5.1, lua5.4, luajit): each
-- refuses the others' bytecode, and large numbers overflow in each in another way.

local answers, now, time = io.output(), 0, os.time
os.time = function(at) return at and time(at) or now end -- the claim's time, not today's
io.output(io.stderr)                                     -- what the engine prints is no answer
print = function(...)
  for i = 1, select("#", ...) do io.stderr:write(tostring((select(i, ...))), "\t") end
  io.stderr:write("\n")
end

assert(loadfile(arg[1]))()
local judge = assert(_G[arg[2]], "there is no such function in " .. arg[1])
for line in io.lines() do
  local f = {}
  for field in line:gmatch("[^\t]+") do f[#f + 1] = field end
  now = math.floor(tonumber(f[2]) / 1000000)
  local outcome, treasure, points = judge(tonumber(f[2]), f[3], tonumber(f[4]), tonumber(f[5]), tonumber(f[6]),
                                          tonumber(f[7]), f[8], f[9], f[10], f[11])
  answers:write(outcome or "-", "\t", treasure or "-", "\t", points or "-", "\n")
end
