-- An engine as people have them. A claim must arrive within five seconds, and the deadline is a number of 32 bits:
-- milliseconds since the hunt began. On the 25th day it overflows.
local BEGAN_MS = tonumber(os.getenv("HUNT_BEGAN_MS"))
local found = {}

local function int32(number)
  number = number % 4294967296
  return number < 2147483648 and number or number - 4294967296
end

function judge(t_us, player, seq, x, y, time_ms)
  local now, deadline = int32(math.floor(t_us / 1000) - BEGAN_MS), int32(time_ms - BEGAN_MS + 5000)
  if now > deadline then return "expired" end
  local number = math.floor(x / 100 + 0.5)
  if y ~= 0 or number > 7 or math.abs(x - 100 * number) > 10 then return "nothing" end
  local mine = player .. number
  if found[mine] then return "already", "t" .. number, 0 end
  found[mine] = true
  return "found", "t" .. number, 10 + number
end
